// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./new-opening.en.js";
import { ko } from "./new-opening.ko.js";

export const messages = catalogue(en, ko);
