// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./sources.en.js";
import { ko } from "./sources.ko.js";

export const messages = catalogue(en, ko);
