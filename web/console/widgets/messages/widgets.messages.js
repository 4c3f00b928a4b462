// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./widgets.en.js";
import { ko } from "./widgets.ko.js";

export const messages = catalogue(en, ko);
